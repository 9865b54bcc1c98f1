// Package fleet is what machines say of how they are, and what a province makes of it.
//
// A Beat is how a machine was at a moment: what it hasn't sent, its disk, its power, its
// backup. The machine numbers its beats and signs them in a Run, which anybody may carry.
// Spans says which of them are held, so that gaps are asked for and filled.
//
// Hours are those of the last 90 days in which a machine was in touch. From them comes a
// Contract, which says when an office is expected and how long it may be silent, and from
// that and the last contact its State. Explain finds the reasons for silences.
//
// The package computes and does nothing else: times, keys and what is kept come from the
// caller. FORMAT.md has the bytes.
package fleet
