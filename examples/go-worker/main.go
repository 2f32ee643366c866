// SPDX-License-Identifier: MIT

// Sends orders, and turns them into invoices. README.md says how to build and run it.
package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strconv"
	"syscall"
	"time"

	"example/worker/api"
)

//go:generate go run github.com/oapi-codegen/oapi-codegen/v2/cmd/oapi-codegen@v2.9.0 -generate types,client -package api -o api/api.go openapi.json

const (
	queue      = "orders"
	jobsAtOnce = 4
)

type order struct {
	Number  int64   `json:"number"`
	Seconds float64 `json:"seconds,omitempty"` // how long it takes; stands for real work
}

// invoiceFor is the work. It may run twice for a job, but only one invoice is stored.
func invoiceFor(ctx context.Context, job api.Job) ([]api.Draft, error) {
	var given order
	if err := json.Unmarshal(job.Payload, &given); err != nil {
		return nil, fmt.Errorf("%w: the payload is no order: %v", errHopeless, err)
	}
	select {
	case <-time.After(time.Duration(given.Seconds * float64(time.Second))):
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	return []api.Draft{{Recipient: "invoices", Payload: map[string]int64{"order": given.Number}}}, nil
}

func sendOrders(ctx context.Context, nodes *cluster, count int64) error {
	for number := range count {
		// The id is made once, outside the retries. So a repeat after a lost answer stores nothing.
		draft := api.Draft{Recipient: queue, MsgId: new(rand.Text()), Payload: order{Number: number}}
		_, err := ask(ctx, nodes, func(ctx context.Context, node *api.ClientWithResponses) (*api.PostSendResponse, error) {
			return node.PostSendWithResponse(ctx, &api.PostSendParams{Ack: new(api.PostSendParamsAckQuorum)}, draft)
		})
		if err != nil {
			return fmt.Errorf("order %d: %w", number, err)
		}
	}
	return nil
}

func run(ctx context.Context, words []string) error {
	nodes, err := connect(os.Getenv("DSMSG_NODES"), os.Getenv("DSMSG_TOKEN"))
	if err != nil {
		return err
	}
	if len(words) == 1 && words[0] == "work" {
		return (&worker{nodes, queue, invoiceFor}).run(ctx, jobsAtOnce)
	}
	if len(words) == 2 && words[0] == "send" {
		if count, err := strconv.ParseInt(words[1], 10, 64); err == nil {
			return sendOrders(ctx, nodes, count)
		}
	}
	return errors.New("usage: worker work | worker send COUNT")
}

func main() {
	ctx, restoreSignals := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, restoreSignals) // a second signal ends the program at once
	if err := run(ctx, os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}
