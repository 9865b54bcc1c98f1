export const usbDrivePaths = {
  stick: '/stick',
}
