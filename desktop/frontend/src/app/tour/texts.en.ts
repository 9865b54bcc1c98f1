import type { tourTexts } from './texts'

export default {
  tour: {
    title: 'Try Vùng Xa',
    lead: 'Records for commune offices that work offline. All of this runs on your computer. The people and records are generated, and what they say is in Vietnamese.',
    chooseRole: 'Choose a role',
    name: 'Tour',
    take: 'Or take the ten-minute tour',
    position: 'Step {{n}} of {{of}}: {{title}}',
    type: 'Type:',
    next: 'Next',
    noPassword: 'The demo needs no password.',
    return: 'Return to the tour',
    passphrase: "If a page asks for the passphrase of the province's or the centre's key, it is “{{passphrase}}”.",
    overview: 'Roles and steps',
    roles: {
      officer: { name: 'Officer', does: 'Receives citizens and handles dossiers' },
      chairman: { name: 'Chairman', does: 'Signs, directs and sees what is late' },
      province: { name: 'Province', does: 'Looks after twelve communes' },
      centre: { name: 'Centre', does: 'Directs and follows three provinces' },
      citizen: { name: 'Citizen', does: 'Looks up a dossier, or open data' },
    },
    steps: {
      receive: 'Receive a citizen',
      merge: 'Two machines edit one dossier',
      people: 'Leave nobody out',
      morning: "The chairman's morning",
      communes: 'See which commune needs help',
      register: "Use a register of the province's own",
      centre: 'See what reaches the centre',
      loop: 'Follow a directive to a commune and back',
      citizen: 'Look up a dossier from home',
    },
    stops: {
      receive: {
        go: 'Go to the counter',
        text: 'Search for the procedure, enter any name, tick the papers with F4 and save. When asked for more, save again.',
        type: 'birth registration',
      },
      laptop: {
        go: 'Edit on the laptop',
        text: 'For this step the laptop is offline. Change the Applicant and save.',
        type: 'Giang Thi May',
      },
      box: {
        go: 'Edit at the office',
        text: "The office's machine hasn't heard of that. Change the Applicant to another name and save.",
        type: 'Giang Thi My',
      },
      merge: {
        go: 'Reconnect',
        text: 'The two machines meet again. If you changed the name on both, both are kept: choose the right one.',
      },
      people: {
        go: 'See the households',
        text: 'These people are owed a pension, have died and may still be paid, or are listed twice. Press / to find anyone, without typing accents.',
        type: 'lo van son',
      },
      morning: {
        go: 'Be the chairman',
        text: 'Under To do, send something back with a note. Below the figures, the page has found that dossiers in “Đất đai” (land) are piling up.',
        type: 'Please add the figures',
      },
      communes: {
        go: 'See the communes',
        text: 'The province sees who is silent, and why. Search for your commune, and click its row to see its machines.',
        type: 'bao lam',
      },
      register: {
        go: 'Add a household',
        text: 'The province made this register of homes to repair without programming. Fill in “Chủ hộ” (head of household) and save.',
        type: 'Vang A Pao',
      },
      centre: {
        go: 'Go to the centre',
        text: 'The centre gets figures, under Overview, and only the records that a province chooses to send. Press / to search them for “rác” (waste).',
        type: 'rac',
      },
      direct: {
        go: 'Direct the provinces',
        text: 'Begin a directive on this figure, say what to do and who answers for it, and issue it.',
        type: 'Clear the overdue dossiers',
      },
      pass: {
        go: 'Pass it on',
        text: 'It waits for the province to decide. (If nothing waits, choose Direct the provinces under Roles and steps.) Press Read and pass on, choose your commune, and pass it on.',
        type: 'bao lam',
      },
      acknowledge: {
        go: 'Receive it',
        text: "It has reached the commune, marked as the centre's. Open it, and acknowledge it.",
      },
      follow: {
        go: 'Return to the centre',
        text: "Open your directive to see who has passed it on. Last month's shows each province before and after. Only your commune receives them, because the others are simulated.",
      },
      citizen: {
        go: 'Look it up',
        text: 'The code on a slip shows how far a dossier is, and names nobody. Copy this one before you open the page.',
        type: '{{code}}',
      },
    },
  },
} satisfies typeof tourTexts.vi
