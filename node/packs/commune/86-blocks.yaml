# The machines that an office without a province has blocked. Each record holds one statement that the office's key has
# signed, in base64. Who blocked the machine, and why, is in the audit log.

collections:
  - id: blocks
    label: {vi: Máy bị chặn, en: Blocked machines}
    place: settings
    kept_by: blocks
    title: LenhChan
    columns: [LenhChan]
    sort: {field: LenhChan}
    fields:
      - {id: 1, name: LenhChan, label: {vi: Lệnh chặn đã ký, en: Signed block}, type: text, max: 500, required: true, sortable: true}
    sections:
      - label: {vi: Máy bị chặn, en: Blocked machine}
        fields: [LenhChan]
