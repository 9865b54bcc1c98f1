// What a province knows of an office's protection, from its machines' heartbeats.
import type { Office } from '../../../base/api/types'

/** The machines that haven't said they are protected, which includes those that have said nothing yet. */
export const unprotectedMachines = (office: Office) => office.machines - (office.protected ?? 0)

export const isProtected = (office: Office) => office.machines > 0 && unprotectedMachines(office) === 0
