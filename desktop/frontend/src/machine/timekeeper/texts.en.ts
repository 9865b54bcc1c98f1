import type { timekeeperTexts } from './texts'

export default {
  clock: {
    isToday: 'Is today {{day}}?',
    whatDay: 'What day is it today?',
    day: '{{weekday}}, {{day}} {{month}} {{year}}',
    before_program: 'This machine’s clock says {{system}}. Its battery may be dead.',
    before_last_run: 'This machine’s clock says {{system}}, but Vùng Xa last ran until about {{now}}.',
    long_downtime: 'By this machine’s clock, Vùng Xa last ran {{days}} {{days, plural(one: day; other: days)}} ago.',
    jumped: 'This machine’s clock seems to have been changed. It says {{system}}.',
    differs_from_peer: 'The time on this machine differs from that on {{peer}}.',
    differs_from_offices:
      'This server’s time differs from that of most offices that were in touch lately ({{offices}}).',
    foreignZone:
      'This machine’s time zone isn’t Vietnam’s, so its time may be off. Answer first, and then choose UTC+07:00.',
    why: 'Numbers on slips and due dates will follow from the date that you give. Look at your phone before you answer.',
    yes: 'Yes, it is {{time}}',
    no: 'No, it is {{time}}',
    byPeer: 'By {{peer}}',
    bySystem: 'By this machine’s clock',
    byScreen: 'By the hour that this machine displays',
    byNode: 'By Vùng Xa’s own count',
    typed: 'The date and time now',
    other: 'Or type the date and time now',
    needsBoth: 'Type the day, month, year and hour, such as 30/12/2026 8:15.',
    farAhead:
      'That is {{days}} {{days, plural(one: day; other: days)}} after Vùng Xa’s own count. Check the month and the year.',
    back: 'That is earlier than Vùng Xa’s own count. Please check it.',
    noSuchDay: 'The calendar has no such day.',
    sure: 'I have checked, and this is the day',
    differs: 'It is {{now}} on this machine, but {{other}} on {{peer}}.',
    use: 'Use the typed time',
    logged: 'Your answer is logged with your name.',
    waits: 'This machine’s date is in doubt, so due dates and figures may be wrong. Tell an administrator.',
    title: 'Date and time',
    corrected: 'This is the corrected time. The machine’s own clock still says {{system}}.',
    correct: 'Correct the time…',
  },
} satisfies typeof timekeeperTexts.vi
