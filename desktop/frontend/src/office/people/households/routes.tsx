// The route of a person's page is in app/routes.tsx, with the counter's other pages.
export const topics = { person: 'office/privacy#a-citizens-request' }
