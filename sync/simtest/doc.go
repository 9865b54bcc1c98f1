// Package simtest is a deterministic simulator of syncing. It simulates nodes, a hub, couriers with USB drives and
// attackers, in virtual time and over modelled connections. One run is called a history. Everything happens in one
// goroutine, in the order of an event queue, and all randomness comes from the seed. A seed therefore reproduces its
// history byte for byte, and is all that is needed to replay a failure.
//
// The simulator accesses devices only through the interfaces [Maker] and [Store]. This package's tests run it on
// memlog. Package node/testkit/systemtest runs the same histories on the real engine, and simulates a power cut by
// copying the data directory.
//
// During a history, officers save records, and devices sync over connections that may break at any byte. Devices crash
// in the middle of a write, which then may or may not be durable, but was never acknowledged. They are restored from
// old disks, are cloned, and have wrong clocks. Couriers carry possibly stale data between them. Attackers, with or
// without a certificate, send whatever they like.
//
// Run checks the safety invariants after every sync session and every start (check.go). It checks the final conditions
// once the faults have stopped for a while (final.go). DESIGN.md lists both.
package simtest
