export const topics = { inbox: 'officer/README#when-two-people-change-the-same-thing' }
