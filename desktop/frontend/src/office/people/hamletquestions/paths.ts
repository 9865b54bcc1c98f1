export const hamletQuestionsPaths = {
  requests: '/hamlet-questions',
  request: (id: string) => `/hamlet-questions/${id}`,
}
