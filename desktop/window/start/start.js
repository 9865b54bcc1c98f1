// The window's own page: shown until the node listens, and when it has ended.

// How the node's page was left: #close or #back, its language, and after #back the address to return to.
const [why, language, back] = decodeURIComponent(location.hash).split(' ')

// At a start, the language is the one in which the node's page was last left.
function remembered() {
  try {
    if (language) localStorage.setItem('language', language)
    return localStorage.getItem('language')
  } catch {
    return language // A web view may give this origin no storage, and the program must open all the same.
  }
}

const english = remembered() === 'en'
const say = (vi, en) => (english ? en : vi)
const at = (id) => document.getElementById(id)

document.documentElement.lang = say('vi', 'en')
at('open').querySelector('label').textContent = say('Mật khẩu mở dữ liệu trên máy này', "The password of this machine's data")
at('open').querySelector('button').textContent = say('Mở', 'Open')
at('again').textContent = say('Thử lại', 'Try again')

function show({ page, ask, said }) {
  if (page) {
    const to = new URL(page)
    location.replace(why === '#back' && back?.startsWith('/') ? to.origin + back : to)
    return
  }
  at('said').textContent = said || (ask ? '' : say('Đang mở dữ liệu trên máy này…', "Opening this machine's data…"))
  at('open').hidden = !ask
  at('again').hidden = ask || !said
  if (ask) at('password').focus()
}

at('open').addEventListener('submit', (event) => {
  event.preventDefault()
  const password = at('password').value
  at('password').value = ''
  show({})
  window.go.main.Shell.Open(password)
})
at('again').addEventListener('click', () => {
  show({})
  window.go.main.Shell.Again()
})

if (why === '#close') {
  beginClosing(window.go.main.Shell)
} else {
  window.runtime.EventsOn('state', show)
  window.go.main.Shell.State().then(show)
}
