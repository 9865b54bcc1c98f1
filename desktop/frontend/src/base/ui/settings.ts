// What a folder's settings.tsx declares its pages among the settings with.
import type { ComponentType } from 'react'
import type { Schema } from '../api/types'
import type { Texts, TextKey } from '../i18n'

/** An organisation is an office of the Party or the Fatherland Front. Their servers count as a province's. */
export type NodeKind = 'commune' | 'organisation' | 'province' | 'centre'

export type SettingsPart<Own extends Texts = Texts> = {
  Page: ComponentType<{ schema: Schema }>
  /** What needs attention there, in a few words, or false. The menu marks the page with it. */
  useWarning?: () => string | false
  label: TextKey<Own>
  /** Further texts by which a search finds the page. */
  keywords: TextKey<Own>[]
  /** The part of the manual that explains it. */
  topic: string
  at: NodeKind[]
  /** The servers of the Party and the Front don't have it. */
  onlyState?: true
}

export const atOffices: NodeKind[] = ['commune', 'organisation']

export const belowCentre: NodeKind[] = [...atOffices, 'province']

export const everywhere: NodeKind[] = [...belowCentre, 'centre']

/** The parts are named by the end of their address. It takes the texts, so that they are loaded with their keys. */
export const defineSettings = <Own extends Texts>(_texts: Own, parts: Record<string, SettingsPart<NoInfer<Own>>>) =>
  parts
