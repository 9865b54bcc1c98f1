# How the centre guides the roadmap. Package node/server/centre/progress writes these. No office has such records.

collections:
  # One record from each province. SoXa and SoLieu are JSON, and hold only counts.
  - id: province_progress
    label: {vi: Tiến độ lộ trình của tỉnh, en: Provinces' progress on the roadmap}
    place: settings
    kept_by: progress
    title: Ngay
    columns: [Ngay]
    sort: {field: Ngay}
    fields:
      - {id: 1, name: Ngay, label: {vi: Ngày, en: Day}, type: text, max: 10, sortable: true, policy: lww}
      - {id: 2, name: SoXa, label: {vi: Số xã, en: Counts of communes}, type: multiline, max: 8000, policy: lww}
      - {id: 3, name: SoLieu, label: {vi: Số liệu, en: Sums}, type: multiline, max: 8000, policy: lww}
    sections:
      - {label: {vi: Tiến độ, en: Progress}, fields: [Ngay, SoXa, SoLieu]}

  # One record for each province and phase. The centre writes it, as a province does for a commune.
  - id: roadmap_targets
    label: {vi: Mốc lộ trình, en: Target dates of the roadmap}
    place: settings
    kept_by: progress
    from: province
    title: Buoc
    columns: [Buoc, HanKhuVucIII, HanXaKhac]
    sort: {field: Buoc}
    fields:
      - {id: 1, name: Buoc, label: {vi: Bước, en: Phase}, type: text, max: 2, sortable: true, policy: lww}
      - {id: 2, name: HanKhuVucIII, label: {vi: Mốc của xã khu vực III, en: Date for region III}, type: date, policy: lww}
      - {id: 3, name: HanXaKhac, label: {vi: Mốc của các xã khác, en: Date for the others}, type: date, policy: lww}
    sections:
      - {label: {vi: Mốc lộ trình, en: Target dates}, fields: [Buoc, HanKhuVucIII, HanXaKhac]}
