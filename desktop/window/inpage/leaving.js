// Reloading and closing. The page's half is desktop/frontend/src/app/desktopWindow.ts. An older node's page lacks
// that, and its forms object through the browser's own question.
const agreesToLoseTyping = () =>
  new Promise((resolve) => {
    const answer = (leave) => () => {
      dialog.close() // This gives the focus back.
      dialog.remove()
      resolve(leave)
    }
    const button = (textContent, leave) =>
      element('button', { textContent, onclick: answer(leave), style: 'margin: 1rem 1rem 0 0; padding: 0.5rem 1rem' })
    const dialog = element('dialog', { onclose: answer(false), onkeydown: (event) => event.stopPropagation() })
    const textContent = say('Có nội dung chưa lưu. Bạn vẫn muốn rời đi?', "Something isn't saved. Leave anyway?")
    dialog.style.cssText = 'margin: auto; padding: 1.5rem; border: 1px solid; border-radius: 4px'
    dialog.append(element('p', { textContent }))
    dialog.append(button(say('Ở lại', 'Stay'), false), button(say('Rời đi', 'Leave'), true))
    document.body.append(dialog)
    dialog.showModal()
  })

const formObjects = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }))

// A second key or click does nothing while the first is being handled.
let leaving = false
const oneAtATime = (leave) => {
  if (leaving) return
  leaving = true
  leave().finally(() => (leaving = false))
}

const reload = () =>
  oneAtATime(async () => {
    if (cover) return
    const obstacle = await window.vungxaPage?.prepareReload()
    if (obstacle === 'unreachable') notify(say('Máy chưa trả lời. Hãy thử lại sau.', 'No answer yet. Try again later.'))
    // A form that objects gets the question of the browser.
    else if (obstacle !== 'typing' || formObjects() || (await agreesToLoseTyping())) location.reload()
  })

// The window's own page has another origin, so it is told the language in the fragment.
const fragment = (why) => `#${why} ${say('vi', 'en')}`

vungxa.back = (start) => {
  if (!own) location.replace(`${start}${fragment('back')} ${encodeURIComponent(location.pathname + location.search)}`)
}

// Scripts wait while the browser asks its question, so a click on the cross may arrive long after it was meant.
vungxa.close = (start, askedMs) =>
  oneAtATime(async () => {
    if (Date.now() - askedMs > 5000) return
    if (own) {
      if (location.hash.startsWith('#close')) return // A double click must not skip the notice.
      location.hash = fragment('close')
      return location.reload()
    }
    const page = window.vungxaPage
    const obstacle = page && !cover ? await page.prepareReload() : 'unreachable'
    if (obstacle === 'typing' && !(await agreesToLoseTyping())) return
    try {
      if (obstacle !== 'unreachable') await page.close()
    } finally {
      location.replace(start + fragment('close')) // The window's own page removes the cookies in any case.
    }
  })
