export const inboxPaths = {
  /** The queue, with its decisions and notices unfolded. */
  inbox: '/inbox',
}

export const topics = { inbox: 'officer/README#when-two-people-change-the-same-thing' }
