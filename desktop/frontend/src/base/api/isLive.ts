import { createContext, useContext } from 'react'

export const LiveContext = createContext(true)

/** False while the node doesn't answer. */
export const useIsLive = () => useContext(LiveContext)
