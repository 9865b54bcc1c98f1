// The last moment at which typing can still be sent: the window closes or reloads, or the session is about to end.
const senders = new Set<() => void>()

/** Returns the function that takes `send` off the list again. */
export function beforeLeaving(send: () => void): () => void {
  senders.add(send)
  return () => void senders.delete(send)
}

export const sendUnsentTyping = () => senders.forEach((send) => send())

// Phones fire only the second event.
window.addEventListener('beforeunload', sendUnsentTyping)
window.addEventListener('pagehide', sendUnsentTyping)
