import type { staffListTexts } from './texts'

export default {
  staffList: {
    title: 'Add from a list',
    hint: 'Choose an Excel file with the columns Họ và tên and Chức vụ. Roles are proposed from the posts; check them before you add anyone.',
    proposals: 'Officers that the province proposes',
    proposalsHint: 'Check each person and role. Those who aren’t ticked are dismissed.',
    proposed_one: 'The province proposes {{count}} officer',
    proposed_other: 'The province proposes {{count}} officers',
    add_one: 'Add {{count}} officer',
    add_other: 'Add {{count}} officers',
    added_one: '{{count}} officer was added.',
    added_other: '{{count}} officers were added.',
    dismiss: 'Dismiss the proposals',
    remark: 'Remark',
    fresh: 'New officers',
    present: 'Has an account already',
    left: 'Has left the office',
    dismissed: 'Dismissed earlier',
    noRole: 'Choose a role if this person needs an account',
    namesake: 'Someone else has the same name',
    nobody: 'The list has nobody.',
  },
} satisfies typeof staffListTexts.vi
