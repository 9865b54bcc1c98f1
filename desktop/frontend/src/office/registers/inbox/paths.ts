export const inboxPaths = {
  /** The queue, with its decisions and notices unfolded. */
  inbox: '/inbox',
}
