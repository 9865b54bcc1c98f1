// What the C files share. All of it runs on the thread of GTK.
#include <webkit2/webkit2.h>

extern char *printer_file;
void set_up_printing(WebKitWebView *view);
void set_up_files(WebKitWebView *view);

// on_message has handle called with the view and each message that a page posts under a name.
void on_message(WebKitWebView *view, const char *name, GCallback handle);
