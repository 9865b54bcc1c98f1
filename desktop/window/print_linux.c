//go:build desktop

// Prints the copy of a paper that inpage/print.js has made, from a view that is never shown. The dialog is our own,
// because WebKit's offers landscape, which it prints as blank pages.
#include <gtk/gtkunixprint.h>
#include "webkit_linux.h"
#include "_cgo_export.h"

char *printer_file;

static char *text_of(JSCValue *paper, const char *name)
{
    g_autoptr(JSCValue) value = jsc_value_object_get_property(paper, name);
    return jsc_value_to_string(value);
}

static double number_of(JSCValue *paper, const char *name)
{
    g_autoptr(JSCValue) value = jsc_value_object_get_property(paper, name);
    return jsc_value_to_double(value);
}

static GtkPageSetup *page_setup_of(JSCValue *paper)
{
    GtkPageSetup *setup = gtk_page_setup_new();
    g_autofree char *name = text_of(paper, "size");
    g_autoptr(GtkPaperSize) size = gtk_paper_size_new(name);
    gtk_page_setup_set_paper_size(setup, size);
    gtk_page_setup_set_top_margin(setup, number_of(paper, "top"), GTK_UNIT_MM);
    gtk_page_setup_set_right_margin(setup, number_of(paper, "right"), GTK_UNIT_MM);
    gtk_page_setup_set_bottom_margin(setup, number_of(paper, "bottom"), GTK_UNIT_MM);
    gtk_page_setup_set_left_margin(setup, number_of(paper, "left"), GTK_UNIT_MM);
    return setup;
}

// remember keeps only the printer. The copies and pages belong to one paper, and a file's name may be a citizen's.
static void remember(GtkPrintSettings *chosen)
{
    g_autoptr(GtkPrintSettings) kept = gtk_print_settings_new();
    g_autoptr(GError) error = NULL;
    gtk_print_settings_set_printer(kept, gtk_print_settings_get_printer(chosen));
    if (!gtk_print_settings_to_file(kept, printer_file, &error))
        g_warning("the printer isn't remembered: %s", error->message);
}

static void print_failed(WebKitPrintOperation *print, GError *error) { callPage("notPrinted", error->message); }

static gboolean release(gpointer print)
{
    g_object_unref(print);
    return G_SOURCE_REMOVE;
}

static void print_finished(WebKitPrintOperation *print) { g_idle_add(release, print); }

static void copy_loaded(WebKitWebView *copy, WebKitLoadEvent event, WebKitPrintOperation *print)
{
    if (event == WEBKIT_LOAD_FINISHED)
        webkit_print_operation_print(print);
}

static void print_answered(GtkPrintUnixDialog *dialog, int response, WebKitWebView *view)
{
    if (response == GTK_RESPONSE_OK) {
        JSCValue *paper = g_object_get_data(G_OBJECT(dialog), "paper");
        g_autofree char *html = text_of(paper, "html");
        g_autoptr(GtkPageSetup) setup = page_setup_of(paper);
        g_autoptr(GtkPrintSettings) chosen = gtk_print_unix_dialog_get_settings(dialog);
        remember(chosen);

        g_autoptr(WebKitSettings) settings = webkit_settings_new_with_settings("enable-javascript-markup", FALSE,
            "print-backgrounds", FALSE, "hardware-acceleration-policy", WEBKIT_HARDWARE_ACCELERATION_POLICY_NEVER,
            NULL);
        WebKitWebView *copy = g_object_new(WEBKIT_TYPE_WEB_VIEW, "related-view", view, "settings", settings, NULL);
        WebKitPrintOperation *print = webkit_print_operation_new(copy);
        g_object_set_data_full(G_OBJECT(print), "copy", g_object_ref_sink(copy), g_object_unref);
        webkit_print_operation_set_page_setup(print, setup);
        webkit_print_operation_set_print_settings(print, chosen);
        g_signal_connect(print, "failed", G_CALLBACK(print_failed), NULL);
        g_signal_connect(print, "finished", G_CALLBACK(print_finished), NULL);
        g_signal_connect(copy, "load-changed", G_CALLBACK(copy_loaded), print);
        webkit_web_view_load_html(copy, html, NULL);
    }
    gtk_widget_destroy(GTK_WIDGET(dialog));
}

static void ask_for_printer(WebKitWebView *view, WebKitJavascriptResult *message)
{
    JSCValue *paper = webkit_javascript_result_get_js_value(message);
    GtkWindow *window = GTK_WINDOW(gtk_widget_get_toplevel(GTK_WIDGET(view)));
    GtkPrintUnixDialog *dialog = GTK_PRINT_UNIX_DIALOG(gtk_print_unix_dialog_new(NULL, window));
    g_autoptr(GtkPageSetup) setup = page_setup_of(paper);
    g_autoptr(GtkPrintSettings) remembered = gtk_print_settings_new_from_file(printer_file, NULL); // or none yet
    gtk_print_unix_dialog_set_manual_capabilities(dialog, GTK_PRINT_CAPABILITY_GENERATE_PDF);
    gtk_print_unix_dialog_set_page_setup(dialog, setup);
    gtk_print_unix_dialog_set_settings(dialog, remembered);
    g_object_set_data_full(G_OBJECT(dialog), "paper", g_object_ref(paper), g_object_unref);
    g_signal_connect(dialog, "response", G_CALLBACK(print_answered), view);
    gtk_window_set_modal(GTK_WINDOW(dialog), TRUE);
    gtk_widget_show(GTK_WIDGET(dialog));
}

static void hand_to_browser(WebKitWebView *view, WebKitJavascriptResult *message)
{
    g_autofree char *html = jsc_value_to_string(webkit_javascript_result_get_js_value(message));
    printInBrowser(html);
}

void set_up_printing(WebKitWebView *view)
{
    on_message(view, "print", G_CALLBACK(ask_for_printer));
    on_message(view, "printInBrowser", G_CALLBACK(hand_to_browser));
}
