//go:build desktop

// Gives the page the files that the officer drops or pastes (see inpage/files.js). A page never names a file: the names
// come only from what another program drags or has copied.
#include "webkit_linux.h"
#include "_cgo_export.h"

static char **dragged;     // the addresses that were last dragged over the window
static GPtrArray *offered; // the paths that answer the next file chooser

static gboolean offer(char **addresses)
{
    g_autoptr(GPtrArray) paths = g_ptr_array_new_with_free_func(g_free);
    for (; addresses && *addresses; addresses++) {
        g_autoptr(GFile) file = g_file_new_for_uri(*addresses);
        const char *path = g_file_peek_path(file);
        if (path && g_file_test(path, G_FILE_TEST_IS_REGULAR))
            g_ptr_array_add(paths, g_uri_escape_string(path, "/", FALSE));
    }
    if (paths->len == 0)
        return FALSE;
    g_ptr_array_add(paths, NULL);
    g_clear_pointer(&offered, g_ptr_array_unref);
    offered = g_steal_pointer(&paths);
    callPage("takeFiles", "");
    return TRUE;
}

static gboolean choose_offered(WebKitWebView *view, WebKitFileChooserRequest *request, gpointer data)
{
    if (!offered)
        return FALSE;
    webkit_file_chooser_request_select_files(request, (const char *const *)offered->pdata);
    g_clear_pointer(&offered, g_ptr_array_unref);
    return TRUE;
}

static void note_drag(GtkWidget *view, GdkDragContext *drag, int x, int y, GtkSelectionData *selection)
{
    char **addresses = gtk_selection_data_get_uris(selection);
    if (!addresses)
        return;
    g_strfreev(dragged);
    dragged = addresses;
    if (gtk_drag_get_source_widget(drag))
        g_clear_pointer(&dragged, g_strfreev);
}

static void drop(WebKitWebView *view)
{
    offer(dragged);
    g_clear_pointer(&dragged, g_strfreev);
}

static void paste(WebKitWebView *view)
{
    GtkClipboard *clipboard = gtk_clipboard_get(GDK_SELECTION_CLIPBOARD);
    g_auto(GStrv) addresses = gtk_clipboard_wait_for_uris(clipboard);
    GdkWindow *owner = gdk_selection_owner_get(GDK_SELECTION_CLIPBOARD);
    gboolean copied_here = owner && gdk_window_get_window_type(owner) != GDK_WINDOW_FOREIGN;
    if (!copied_here && offer(addresses))
        return;
    g_autoptr(GdkPixbuf) picture = gtk_clipboard_wait_for_image(clipboard);
    g_autofree char *png = NULL;
    gsize size;
    if (picture && gdk_pixbuf_save_to_buffer(picture, &png, &size, "png", NULL, NULL)) {
        g_autofree char *base64 = g_base64_encode((guchar *)png, size);
        callPage("takePicture", base64);
    }
}

void set_up_files(WebKitWebView *view)
{
    g_signal_connect(view, "drag-data-received", G_CALLBACK(note_drag), NULL);
    g_signal_connect(view, "run-file-chooser", G_CALLBACK(choose_offered), NULL);
    on_message(view, "drop", G_CALLBACK(drop));
    on_message(view, "paste", G_CALLBACK(paste));
}
