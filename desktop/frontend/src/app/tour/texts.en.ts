import type { tourTexts } from './texts'

export default {
  tour: {
    title: 'Try Vùng Xa',
    lead: 'Records for commune offices that work without a network. All of this runs here, with generated people and figures.',
    name: 'Tour',
    take: 'The tour, in ten minutes',
    position: 'Step {{n}} of {{of}}: {{title}}',
    type: 'Type:',
    next: 'Next',
    noPassword: 'The demo needs no password.',
    return: 'Return to the tour',
    passphrase: "If a page asks for the passphrase of the province's or the centre's key, it is “{{passphrase}}”.",
    overview: 'Roles and steps',
    finish: 'Finish',
    step: 'Step',
    shows: 'What it shows',
    start: 'Start',
    again: 'Again',
    asCitizen: 'Or look up a dossier as a citizen',
    system: 'The running machines',
    cut: 'Cut the link',
    restore: 'Reconnect',
    connecting: 'Connecting…',
    stages: {
      past: 'Generating half a year of the communes’ work…',
      today: 'Starting and syncing the commune and its province…',
      country: 'Making the centre and the other provinces. You can begin already.',
      joining: 'The provinces are sending their figures to the centre. You can begin already.',
    },
    machines: {
      laptop: { name: 'An officer’s laptop', does: 'Receives citizens', enter: 'Be the officer' },
      box: { name: 'The commune’s box', does: 'Signs and counts', enter: 'Be the chairman' },
      province: { name: 'The province', does: 'Looks after its communes', enter: 'Be the province' },
      centre: { name: 'The centre', does: 'Directs the provinces', enter: 'Be the centre' },
    },
    phone: {
      name: 'A hamlet’s phone',
      does: 'Works without a signal, and sends through the province',
      enter: 'Open the phone',
    },
    links: {
      laptop: 'The link from the laptop to the box',
      box: 'The link from the box to the province',
      province: 'The link from the province to the centre',
    },
    state: {
      preparing: 'Getting ready…',
      wait: '{{n}} {{n, plural(one: save waits; other: saves wait)}} here',
      onTheWay: '{{n}} {{n, plural(one: save; other: saves)}} on the way',
      arrived: '{{n}} {{n, plural(one: save has; other: saves have)}} arrived',
      allArrived: 'The province has it all',
      attention: '{{n}} {{n, plural(one: needs; other: need)}} attention',
      provinces: '{{n}} {{n, plural(one: province; other: provinces)}} connected',
    },
    steps: {
      receive: { name: 'Receive a citizen', shows: 'From her first words to a printed slip' },
      merge: { name: 'Edit one dossier on two machines', shows: 'Cut the link, change both, and see them merge' },
      people: { name: 'Leave nobody out', shows: 'Who is owed a pension, and who is listed twice' },
      hamlet: { name: 'Hear from a hamlet', shows: 'Its head reports damage by phone, and the office enters it' },
      ask: { name: 'Ask the hamlets', shows: 'A number is typed once in a hamlet, and reaches the province’s total' },
      morning: { name: 'The chairman’s morning', shows: 'Land dossiers are piling up' },
      communes: {
        name: 'See which commune needs help',
        shows: 'Who is silent and why, and the province’s own register',
      },
      loop: { name: 'Direct the country', shows: 'A directive goes down, and its effect comes back' },
    },
    stops: {
      receive: {
        text: 'Search for the procedure, enter any name, tick the papers with F4 and save. When asked for more, save again.',
        type: 'birth registration',
      },
      laptop: {
        text: 'For this step the laptop is offline. Change the Applicant and save.',
        type: 'Giang Thi May',
      },
      box: {
        text: "The office's machine hasn't heard of that. Change the Applicant to another name and save.",
        type: 'Giang Thi My',
      },
      merge: {
        text: 'The two machines meet again. If you changed the name on both, both are kept: choose the right one.',
      },
      people: {
        text: 'These people are owed a pension, have died and may still be paid, or are listed twice. Press / to find anyone, without typing accents.',
        type: 'thao a do',
      },
      hamlet: {
        text: 'Open the phone, choose “Thiệt hại do thiên tai” (storm damage), give a name and a day, and press “Lưu phiếu” (save). The form arrives here for you to enter.',
        type: 'Sung A De',
      },
      request: { text: 'The province has sent a workbook about cattle that died of cold. Bảo Lâm hasn’t answered.' },
      answer: {
        text: 'The office has asked its hamlets. Open the phone, choose “Gia súc chết rét”, and send two numbers.',
        type: '7',
      },
      fill: { text: 'Fill the answers into the report, and send it. Some hamlets are silent, so the numbers have ≥.' },
      total: { text: 'The head’s numbers are in the province’s total, and the ≥ has come along.' },
      morning: {
        text: 'Under To do, send something back with a note. Below the figures, the page has found that dossiers in “Đất đai” (land) are piling up.',
        type: 'Please add the figures',
      },
      communes: {
        text: 'The province sees who is silent, and why. Search for your commune, and click its row to see its machines.',
        type: 'bao lam',
      },
      register: {
        text: 'The province made this register of homes to repair without programming. Fill in “Chủ hộ” (head of household) and save.',
        type: 'Vang A Pao',
      },
      centre: {
        text: 'These are the country’s figures, as its provinces send them. Press / and ask, in Vietnamese, which province has the most overdue dossiers.',
        type: 'tinh nao nhieu ho so qua han nhat',
      },
      direct: {
        text: 'Begin a directive on this figure, say what to do and who answers for it, and issue it.',
        type: 'Clear the overdue dossiers',
      },
      pass: {
        text: 'It waits for the province to decide. (If nothing waits, begin this step again.) Press Read and pass on, choose your commune, and pass it on.',
        type: 'bao lam',
      },
      acknowledge: {
        text: "It has reached the commune, marked as the centre's. Open it, and acknowledge it.",
      },
      follow: {
        text: "Open your directive to see who has passed it on. Last month's shows each province before and after. Only your commune receives them, because the others are simulated.",
      },
    },
  },
} satisfies typeof tourTexts.vi
