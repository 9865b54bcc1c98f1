export const hamletFormsPaths = { forms: '/hamlet-forms', slips: '/hamlet-forms/slips' }
