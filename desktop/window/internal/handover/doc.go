// Package handover gives a paper to the system's browser for printing, on Linux.
//
// The paper is never written to a file. It is served once from memory, at a random address on this machine, and only to
// a program of the same user, since other users can read that address in the list of processes.
package handover
