//go:build desktop

package main

// #include <gdk/gdk.h>
//
// static void watch_display(void)
// {
//     if (gdk_init_check(NULL, NULL))
//         g_main_loop_run(g_main_loop_new(NULL, FALSE));
// }
import "C"

// endWithDisplay ends the program when its user signs out, since not every desktop sends SIGTERM then. GDK exits when
// it loses the display, and the node then closes because its input has ended. Without a display it returns, and the
// window fails with the reason.
func endWithDisplay() { C.watch_display() }
