// Offices and machines that join.
import { accessible } from '../accessible.mjs'
import { joinByLetter } from '../joining.mjs'
import { addMachine } from '../secondmachine.mjs'

const binary = process.env.VUNGXA

export const scenes = [
  [
    'another office joins the province by its letter, and one passphrase lets it in',
    ({ province }) => joinByLetter(binary, province, accessible),
  ],
  [
    'an office is founded on one machine, and another joins it by a code and four words',
    ({ laptop }) => addMachine(laptop.page.context().browser(), binary, accessible),
  ],
]
