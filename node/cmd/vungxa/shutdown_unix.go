//go:build !windows

package main

// endLastAtShutdown does nothing, because these systems signal a program only when nobody can cancel any more.
func endLastAtShutdown() error { return nil }
