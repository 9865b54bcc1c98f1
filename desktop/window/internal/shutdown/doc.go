// Package shutdown tells the program that Windows shuts down or signs its user out. Other systems send SIGTERM.
//
// Windows sends a program with windows no signal, but a message to each top-level window, and may end the program as
// soon as they have answered. Wails ignores that message, so this package has a hidden window of its own.
package shutdown
