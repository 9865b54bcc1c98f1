// Of two equally specific rules, the later one wins. These sheets yield to the theme's and to all others, so their
// place is fixed here, and doesn't depend on which pages are in the first chunk.
import '../office/overview/kpi.module.css'
import '../base/ui/note.module.css'
import '../base/drafts/drafts.module.css'
import '../base/ui/notices.module.css'
import '../base/ui/form.module.css'
import '../base/ui/dialog.module.css'
import '../base/styles/theme'
