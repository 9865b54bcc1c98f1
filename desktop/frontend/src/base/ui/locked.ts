// While the screen is locked, the pages stay mounted behind the sign-in page, with all that was typed in them.
import { createContext, useContext } from 'react'

export const LockedContext = createContext(false)

const dormant = { trapFocus: false, closeOnEscape: false, lockScroll: false, style: { display: 'none' } }

/** The props that keep an open dialog from showing, and from taking the sign-in page's keys, during a lock. */
export const useLockedModal = () => (useContext(LockedContext) ? dormant : {})
