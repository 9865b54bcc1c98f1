import './app/styles'
import { notifyManager } from '@tanstack/react-query'
import { createRoot } from 'react-dom/client'
import { readSession, takeHome, takeSignInCode } from './base/api/session'
import { App } from './app/App'
import { forDesktopWindow } from './app/desktopWindow'
import type { Phase } from './app/SessionGate'
import { takeVisit } from './app/tour/visit'
import { createApi } from './base/api/client'
import { currentLanguage, firstLanguage, startI18n } from './base/i18n'

// Each font that arrives after the first drawing has the whole page laid out again. Text can do without them.
document.fonts.forEach((font) => void font.load().catch(() => undefined))
// Answers that arrive together are drawn together. By default each has a timer, and so a drawing, of its own.
const news: (() => void)[] = []
notifyManager.setScheduler((tell) => {
  if (news.push(tell) === 1) setTimeout(() => news.splice(0).forEach((one) => one()))
})
takeVisit(location, history)
// Before anything is drawn: the code leaves the address bar at once.
const code = takeSignInCode(location, history)
takeHome(location, history)
const session = readSession()
const first: Phase = code === null && session !== null ? { kind: 'in', session } : { kind: 'out', reason: 'none' }

const tour = location.pathname === '/tour'
const api = createApi({ language: currentLanguage, onSignedOut: () => {} })
const root = document.getElementById('root')
if (root === null) throw new Error('index.html has no #root')
const pages = createRoot(root)
Object.assign(window, { vungxaPage: forDesktopWindow(api, () => pages.unmount()) })
// If the node doesn't answer, the page says so once it is drawn.
// An `await` here could wait for ever, since a part that is loaded later, such as English, waits for this module.
void firstLanguage(async () => tour || api.isDemo().catch(() => false))
  .then(startI18n)
  .then(() => pages.render(<App first={first} code={code} tour={tour} />))
