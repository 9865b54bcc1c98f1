// Package fleet defines machines' heartbeats, and how a province judges its offices' state from them.
//
// A [Beat] is a heartbeat: a machine's state at one moment, including its unsent data, disk, power and backup. A
// machine numbers its heartbeats and signs a sequence of them as a [Run], which any node may relay. [Spans] records
// which heartbeats a node has, so that it can request the missing ones.
//
// [Hours] records the hours of the last 90 days in which a machine was in contact. From them comes a [Contract], which
// says when an office is expected to connect and how long it may stay silent. The contract and the last contact
// determine the office's [State]. [Explain] infers why offices are silent.
//
// The package only computes. The caller supplies times, keys and storage. FORMAT.md specifies the encoding.
package fleet
