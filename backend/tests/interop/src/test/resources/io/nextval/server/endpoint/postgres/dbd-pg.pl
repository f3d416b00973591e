# Perl's DBD::Pg. Each check is a line: its name, and ok or what went wrong.
use strict;
use warnings;
use DBI;

$| = 1;
my $own = DBI->connect('dbi:Pg:', undef, undef, { RaiseError => 1, PrintError => 0 });

sub check {
    my ($name, $work) = @_;
    eval { $work->(); 1 } ? print "$name: ok\n" : print "$name: " . ($@ =~ s/\n.*//sr) . "\n";
}

sub draw { return $own->selectrow_array("SELECT nextval('orders')") }

sub ten {
    my $last = 0;
    for (1 .. 10) { my $next = draw(); die "$next after $last" if $next <= $last; $last = $next }
}

check('numbers', \&ten);
check('transaction', sub { $own->begin_work; ten(); $own->commit });
check('bound name', sub {
    my $ask = $own->prepare('SELECT nextval(?)');
    my ($first) = $own->selectrow_array($ask, undef, 'orders');
    my ($second) = $own->selectrow_array($ask, undef, 'orders');
    die "$second after $first" if $second != $first + 1;
});
check('error, then reuse', sub {
    die 'no error' if eval { $own->do("SELECT nextval('nowhere')") };
    die $own->state if $own->state ne '42P01';
    draw();
});
$own->disconnect;
