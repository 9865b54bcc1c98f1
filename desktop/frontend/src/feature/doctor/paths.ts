export const diagnosticsPaths = {
  demo: '/demo',
  machine: '/machine',
}
