// What an input offers below itself. Nothing is filled in until the officer takes it.
import type { KeyboardEvent, MouseEvent, ReactNode } from 'react'
import { withCapitals } from '../format/names'
import { useWords } from '../i18n'
import css from './offers.module.css'

export type Offer = { label: string; take: () => void }

/** Returns the props for an input with offers, which Tab reaches. Pass them also while there is none. */
export function offering(offers: Offer[] = [], more?: ReactNode) {
  return {
    inputContainer: (input: ReactNode) => (
      <div data-offering onKeyUp={showOffers}>
        {input}
        {more}
        {offers.map(({ label, take }) => (
          <button key={label} type="button" className={css.offer} {...taking(take)}>
            {label}
          </button>
        ))}
      </div>
    ),
  }
}

/** Returns the props for the input of a person's name. It offers capitals, by the key that Word has for them. */
export function nameInput(typed: string, onType: (name: string) => void, offers: Offer[] = []) {
  const name = withCapitals(typed)
  return {
    'data-person': true,
    ...offering(offers, name !== null && <Capitals name={name} take={() => onType(name)} />),
    onKeyDown: (event: KeyboardEvent) => {
      if (name === null || event.key !== 'F3' || !event.shiftKey) return
      event.preventDefault()
      onType(name)
    },
  }
}

/** The browser keeps only the input in sight, so its offers could lie behind a form's buttons. */
function showOffers({ currentTarget }: KeyboardEvent) {
  currentTarget.querySelector(':scope > button:last-child')?.scrollIntoView({ block: 'nearest' })
}

/** An offer that follows from the typed text appears when she pauses, after her last key. */
function showIfFocused(offer: HTMLElement | null) {
  if (offer?.parentElement?.contains(document.activeElement)) offer.scrollIntoView({ block: 'nearest' })
}

/** Tab passes it, so that it is in nobody's way to the next field. */
function Capitals({ name, take }: { name: string; take: () => void }) {
  const { t } = useWords()
  return (
    <button
      type="button"
      ref={showIfFocused}
      className={css.offer}
      tabIndex={-1}
      aria-keyshortcuts="Shift+F3"
      {...taking(take)}
    >
      {t('form.capitals', { name })} <kbd>Shift+F3</kbd>
    </button>
  )
}

/** An offer goes away when it is taken, so the focus returns to its input. */
const taking = (take: () => void) => ({
  onClick: (event: MouseEvent) => {
    event.currentTarget.closest('[data-offering]')?.querySelector('input')?.focus()
    take()
  },
})
