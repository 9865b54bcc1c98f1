//go:build desktop

// What WebKitGTK leaves to the program around it: it writes downloads to the home folder and says nothing, doesn't
// zoom, leaves an empty window when a page's process dies, and asks in English whether to leave a form.
#include "webkit_linux.h"
#include "_cgo_export.h"

static gboolean choose(WebKitDownload *download, char *suggested, gpointer data)
{
    const char *folder = g_get_user_special_dir(G_USER_DIRECTORY_DOWNLOAD);
    char *path = destination((char *)(folder ? folder : g_get_home_dir()), suggested);
    webkit_download_set_destination(download, path);
    free(path);
    return TRUE;
}

static void failed(WebKitDownload *download, GError *error, gpointer data)
{
    g_object_set_data(G_OBJECT(download), "failed", "yes");
}

static void finished(WebKitDownload *download, gpointer data)
{
    if (!g_object_get_data(G_OBJECT(download), "failed"))
        downloaded((char *)webkit_download_get_destination(download));
}

static void started(WebKitWebContext *context, WebKitDownload *download, gpointer data)
{
    g_signal_connect(download, "decide-destination", G_CALLBACK(choose), NULL);
    g_signal_connect(download, "failed", G_CALLBACK(failed), NULL);
    g_signal_connect(download, "finished", G_CALLBACK(finished), NULL);
}

static void zoom(WebKitWebView *view, WebKitJavascriptResult *message)
{
    g_autofree char *step = jsc_value_to_string(webkit_javascript_result_get_js_value(message));
    webkit_web_view_set_zoom_level(view, zoomAfter(step));
}

static gboolean clear_sessions(gpointer data)
{
    webkit_website_data_manager_clear(webkit_web_context_get_website_data_manager(webkit_web_context_get_default()),
        WEBKIT_WEBSITE_DATA_COOKIES | WEBKIT_WEBSITE_DATA_SESSION_STORAGE, 0, NULL, NULL, NULL);
    return G_SOURCE_REMOVE;
}

void forget_sessions(void) { g_idle_add(clear_sessions, NULL); }

void on_message(WebKitWebView *view, const char *name, GCallback handle)
{
    WebKitUserContentManager *manager = webkit_web_view_get_user_content_manager(view);
    g_autofree char *signal = g_strconcat("script-message-received::", name, NULL);
    g_signal_connect_swapped(manager, signal, handle, view);
    webkit_user_content_manager_register_script_message_handler(manager, name);
}

// died ends the session and brings the page back after its process has crashed, or was ended for its memory.
static void died(WebKitWebView *view, WebKitWebProcessTerminationReason reason, gpointer data)
{
    clear_sessions(NULL);
    webkit_web_view_load_uri(view, "wails://wails/");
}

static void answered(GtkDialog *dialog, int response, gpointer question)
{
    webkit_script_dialog_confirm_set_confirmed(question, response == GTK_RESPONSE_ACCEPT);
    webkit_script_dialog_close(question);
    webkit_script_dialog_unref(question);
    gtk_widget_destroy(GTK_WIDGET(dialog));
}

// ask_to_leave asks in both languages, since the page's own isn't known here. Enter and Escape stay.
static gboolean ask_to_leave(GtkWidget *view, WebKitScriptDialog *question, gpointer data)
{
    if (webkit_script_dialog_get_dialog_type(question) != WEBKIT_SCRIPT_DIALOG_BEFORE_UNLOAD_CONFIRM)
        return FALSE;
    GtkWidget *dialog = gtk_message_dialog_new(GTK_WINDOW(gtk_widget_get_toplevel(view)), GTK_DIALOG_MODAL,
        GTK_MESSAGE_QUESTION, GTK_BUTTONS_NONE,
        "Có nội dung chưa lưu. Bạn vẫn muốn rời đi?\nSomething isn't saved. Leave anyway?");
    gtk_dialog_add_buttons(GTK_DIALOG(dialog),
        "Ở lại (Stay)", GTK_RESPONSE_REJECT, "Rời đi (Leave)", GTK_RESPONSE_ACCEPT, NULL);
    gtk_dialog_set_default_response(GTK_DIALOG(dialog), GTK_RESPONSE_REJECT);
    g_signal_connect(dialog, "response", G_CALLBACK(answered), webkit_script_dialog_ref(question));
    gtk_widget_show(dialog);
    return TRUE;
}

// find_view looks for the one web view among a widget and what it contains.
static void find_view(GtkWidget *widget, gpointer found)
{
    if (WEBKIT_IS_WEB_VIEW(widget))
        *(GtkWidget **)found = widget;
    else if (GTK_IS_CONTAINER(widget))
        gtk_container_forall(GTK_CONTAINER(widget), find_view, found);
}

static gboolean set_up(gpointer language)
{
    WebKitWebContext *context = webkit_web_context_get_default();
    g_signal_connect(context, "download-started", G_CALLBACK(started), NULL);
    if (language) {
        const char *languages[] = {language, NULL};
        webkit_web_context_set_preferred_languages(context, languages);
    }
    GtkWidget *view = NULL;
    GList *windows = gtk_window_list_toplevels();
    g_list_foreach(windows, (GFunc)find_view, &view);
    g_list_free(windows);
    if (view) {
        set_up_printing(WEBKIT_WEB_VIEW(view));
        set_up_files(WEBKIT_WEB_VIEW(view));
        on_message(WEBKIT_WEB_VIEW(view), "zoom", G_CALLBACK(zoom));
        webkit_web_view_set_zoom_level(WEBKIT_WEB_VIEW(view), zoomAfter(""));
        g_signal_connect(view, "web-process-terminated", G_CALLBACK(died), NULL);
        g_signal_connect(view, "script-dialog", G_CALLBACK(ask_to_leave), NULL);
    }
    return G_SOURCE_REMOVE;
}

// Go calls this from any thread. language is what pages are told that the officer reads, or NULL for the locale's.
// printer is the file that remembers her printer.
void set_up_webkit(char *language, char *printer)
{
    printer_file = printer;
    g_idle_add(set_up, language);
}
