"""Shows a small window from which a file can be dragged, as from a file manager: drag-source.py FILE"""
import pathlib
import sys

import gi

gi.require_version("Gdk", "3.0")
gi.require_version("Gtk", "3.0")
from gi.repository import Gdk, Gtk

address = pathlib.Path(sys.argv[1]).resolve().as_uri()
button = Gtk.Button(label="file")
button.drag_source_set(Gdk.ModifierType.BUTTON1_MASK, [], Gdk.DragAction.COPY)
button.drag_source_add_uri_targets()
button.connect("drag-data-get", lambda _button, _drag, data, *_: data.set_uris([address]))
button.connect("drag-end", Gtk.main_quit)
window = Gtk.Window(title="Files", child=button, default_width=160, default_height=160)
window.move(0, 500)
window.show_all()
Gtk.main()
