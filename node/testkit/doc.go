// Package testkit has the fixtures that the tests of a node's packages share. They are real stores, engines and keys in
// temporary directories, without a daemon, Raft or a network. None of it is in the program.
//
//   - [Check], [Must], [Equal] and [Refused] check results.
//   - [Store] opens a store, and [Engine] a single engine.
//   - A [World] is a set of nodes with one clock, which moves only when the test says so. Its province commits saves
//     as a single-member cluster would, and can be told to fail half way. [World.Sync] is a contact between two nodes.
//   - An [Authority] certifies machines, for code that checks certificates. [EngineOf] opens the engine of one.
//
// The kit imports the engine, so tests inside the engine's package and the packages below it can't use it.
//
// This is also a group, with larger tools in the packages inside it. It imports only the groups below it, which
// node/README.md lists in order.
package testkit
