<?php
// PHP's PDO. Each check is a line: its name, and ok or what went wrong.
$own = new PDO('pgsql:host=' . getenv('PGHOST') . ';port=' . getenv('PGPORT')
    . ';dbname=nextval;sslmode=' . getenv('PGSSLMODE'), getenv('PGUSER'), getenv('PGPASSWORD'));
$own->setAttribute(PDO::ATTR_ERRMODE, PDO::ERRMODE_EXCEPTION);

function check($name, $work) {
    try {
        $work();
        echo "$name: ok\n";
    } catch (Throwable $e) {
        echo "$name: " . strtok($e->getMessage(), "\n") . "\n";
    }
}

function draw($own) {
    return $own->query("SELECT nextval('orders')")->fetchColumn();
}

function ten($own) {
    $last = 0;
    for ($i = 0; $i < 10; $i++) {
        $next = draw($own);
        if ($next <= $last) throw new Exception("$next after $last");
        $last = $next;
    }
}

check('numbers', fn() => ten($own));
check('transaction', function () use ($own) {
    $own->beginTransaction();
    ten($own);
    $own->commit();
});
check('bound name', function () use ($own) {
    $ask = $own->prepare('SELECT nextval(?)');
    $ask->execute(['orders']);
    $first = $ask->fetchColumn();
    $ask->execute(['orders']);
    if ($ask->fetchColumn() != $first + 1) throw new Exception('not the next number');
});
check('error, then reuse', function () use ($own) {
    try {
        $own->query("SELECT nextval('nowhere')");
    } catch (PDOException $e) {
        if ($e->getCode() !== '42P01') throw $e;
        draw($own);
        return;
    }
    throw new Exception('no error');
});
