// pgx. Each check is a line: its name, and ok or what went wrong.
package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgconn"
	"github.com/jackc/pgx/v4"
)

const draw = "SELECT nextval('orders')"

var all = context.Background()

func check(name string, work func() error) {
	result := "ok"
	if err := work(); err != nil {
		result = strings.SplitN(err.Error(), "\n", 2)[0]
	}
	fmt.Printf("%s: %s\n", name, result)
}

type asker interface {
	QueryRow(ctx context.Context, sql string, args ...interface{}) pgx.Row
}

func ten(from asker) error {
	last := int64(0)
	for i := 0; i < 10; i++ {
		var next int64
		if err := from.QueryRow(all, draw).Scan(&next); err != nil {
			return err
		} else if next <= last {
			return fmt.Errorf("%d after %d", next, last)
		}
		last = next
	}
	return nil
}

func main() {
	own, err := pgx.Connect(all, "")
	if err != nil {
		fmt.Println("connect:", err)
		return
	}
	check("numbers", func() error { return ten(own) })
	check("transaction", func() error {
		return own.BeginFunc(all, func(tx pgx.Tx) error { return ten(tx) })
	})
	check("bound name", func() error {
		var first, second int64
		if err := own.QueryRow(all, "SELECT nextval($1)", "orders").Scan(&first); err != nil {
			return err
		}
		err := own.QueryRow(all, "SELECT nextval($1)", "orders").Scan(&second)
		if err == nil && second != first+1 {
			return fmt.Errorf("%d after %d", second, first)
		}
		return err
	})
	check("error, then reuse", func() error {
		var next int64
		var failure *pgconn.PgError
		err := own.QueryRow(all, "SELECT nextval('nowhere')").Scan(&next)
		if !errors.As(err, &failure) || failure.Code != "42P01" {
			return fmt.Errorf("not the right error: %w", err)
		}
		return own.QueryRow(all, draw).Scan(&next)
	})
	check("cancel", func() error {
		other, err := pgx.Connect(all, "")
		if err != nil {
			return err
		}
		defer other.Close(all)
		time.AfterFunc(500*time.Millisecond, func() { other.PgConn().CancelRequest(all) })
		_, err = other.Exec(all, "SELECT nextval('orders') FROM generate_series(1, 1000000000)")
		var failure *pgconn.PgError
		if !errors.As(err, &failure) || failure.Code != "57014" {
			return fmt.Errorf("not the right error: %w", err)
		}
		return other.Ping(all)
	})
	check("pool", func() error {
		var group sync.WaitGroup
		failures := make(chan error, 8)
		for i := 0; i < 8; i++ {
			group.Add(1)
			go func() {
				defer group.Done()
				one, err := pgx.Connect(all, "")
				if err == nil {
					err = ten(one)
					one.Close(all)
				}
				failures <- err
			}()
		}
		group.Wait()
		for i := 0; i < 8; i++ {
			if err := <-failures; err != nil {
				return err
			}
		}
		return nil
	})
}
