// The demo's four machines as their nodes report them, and the links between them.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useWords } from '../../base/i18n'
import { Icon } from '../../base/ui/icons'
import type { Demo, MachineName, Role } from './calls'
import { tourTexts } from './texts'
import css from './tour.module.css'

const levels = [
  { name: 'laptop', icon: 'here', role: 'officer' },
  { name: 'box', icon: 'office', role: 'chairman' },
  { name: 'province', icon: 'province', role: 'province' },
  { name: 'centre', icon: 'flag', role: 'centre' },
] as const

type Props = {
  machines: NonNullable<Demo['machines']>
  enter: (role: Role) => void
  setLink: (link: MachineName, cut: boolean) => void
}

export function Machines({ openPhone, ...props }: Props & { openPhone: () => void }) {
  const { t } = useWords(tourTexts)
  return (
    <section className={css.machines} aria-label={t('tour.system')}>
      {levels.map((level) => (
        <Level key={level.name} level={level} {...props} />
      ))}
      <div className={css.phone}>
        <Icon name="mobile" size={22} />
        <b>{t('tour.phone.name')}</b>
        <small>{t('tour.phone.does')}</small>
        <Button variant="default" data-role="phone" disabled={!('province' in props.machines)} onClick={openPhone}>
          {t('tour.phone.enter')}
        </Button>
      </div>
    </section>
  )
}

/** A machine, and its link to the next one. */
function Level({ level: { name, icon, role }, machines, enter, setLink }: Props & { level: (typeof levels)[number] }) {
  const { t } = useWords(tourTexts)
  const machine = machines[name]
  const link = machine?.link
  // The saves that waited when the link was last down. They travel once it is up.
  const [held, setHeld] = useState(0)
  if (machine !== undefined && link !== 'connected' && held !== machine.waiting) setHeld(machine.waiting)
  return (
    <>
      <div className={css.machine} data-machine={name} data-ready={machine !== undefined}>
        <span className={css.icon}>
          <Icon name={icon} size={32} />
        </span>
        <b>{t(`tour.machines.${name}.name`)}</b>
        <small>{t(`tour.machines.${name}.does`)}</small>
        <p role="status">
          <State name={name} machines={machines} held={held} />
        </p>
        <Button
          variant={role === 'officer' ? 'filled' : 'default'}
          data-role={role}
          disabled={machine === undefined}
          onClick={() => enter(role)}
        >
          {t(`tour.machines.${name}.enter`)}
        </Button>
      </div>
      {name !== 'centre' && (
        <div className={css.link} role="group" aria-label={t(`tour.links.${name}`)} data-link={name} data-state={link}>
          <span className={css.line}>{link === 'connected' && held > 0 && <i />}</span>
          {link !== undefined && (
            <Button variant="subtle" onClick={() => setLink(name, link !== 'cut')}>
              {t(link === 'cut' ? 'tour.restore' : 'tour.cut')}
            </Button>
          )}
          {link === 'connecting' && <small>{t('tour.connecting')}</small>}
        </div>
      )}
    </>
  )
}

function State({ name, machines, held }: { name: MachineName; machines: Props['machines']; held: number }) {
  const { t } = useWords(tourTexts)
  const machine = machines[name]
  if (machine === undefined) return t('tour.state.preparing')
  const { waiting, link, attention, provinces } = machine
  if (waiting > 0 && link !== 'connected') return <b>{t('tour.state.wait', { n: waiting })}</b>
  if (name === 'province') return t('tour.state.attention', { n: attention })
  if (name === 'centre') return t('tour.state.provinces', { n: provinces })
  if (waiting > 0) return t('tour.state.onTheWay', { n: waiting })
  return held > 0 ? t('tour.state.arrived', { n: held }) : t('tour.state.allArrived')
}
