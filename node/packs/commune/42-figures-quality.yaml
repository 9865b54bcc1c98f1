# Data quality: đúng, đủ, sạch, sống. Each rule counts the records that fail it, so that they can
# be listed and mended. The scoring and the bands are from a secondary source; the rules are ours.

figures:
  - {id: records, of: [dossiers, petitions, tasks, letters, documents, all], label: {vi: số hồ sơ, en: records}}
  - id: wrong
    of: [dossiers, petitions, tasks, letters, documents, all]
    rare: true
    label: {vi: ngày hoặc trạng thái không khớp, en: dates or status don't fit}
    where: flagged
    mend: [flagged]
  - id: incomplete
    of: [dossiers, petitions, tasks, letters, all]
    rare: true
    label: {vi: "thiếu ngày nhận, hạn, trạng thái hoặc mục bắt buộc", en: "no date, deadline, status or required answer"}
    where: "unanswered || !prepared && (!has(received) || !has(status) || !(has(due) || waiting || closed))"
    mend: [received, due, status, unanswered]
  - {id: incomplete, of: [documents], rare: true, label: {vi: "thiếu ngày đến, số hoặc cơ quan gửi", en: "no date, number or sender"}, where: "!has(received) || !has(SoVanBan) || !has(CoQuan)", mend: [received, SoVanBan, CoQuan]}
  - {id: conflicting, of: [dossiers, petitions, tasks, letters, documents, all], rare: true, label: {vi: có xung đột chưa xử lý, en: two values to choose from}, where: conflicted}
  - id: bad_phone
    of: [dossiers, petitions, letters, all]
    rare: true
    label: {vi: số điện thoại sai dạng, en: malformed telephone number}
    where: has(SoDienThoai) && !matches(SoDienThoai, "[(]?[+0]([ .()-]*[0-9]){9,14}")
    mend: [SoDienThoai]
  - id: bad_number
    of: [dossiers]
    rare: true
    label: {vi: số định danh không đủ 12 chữ số, en: identity number not of 12 digits}
    where: has(MaDoiTuong) && !in(LoaiDoiTuong, "1", "2") && !matches(MaDoiTuong, "([ .]?[0-9]){12}")
    mend: [MaDoiTuong, LoaiDoiTuong]
    better: low
    target: 0
    bands: [0, 0]
  - id: stale
    of: [dossiers, petitions, tasks, letters, documents, all]
    label: {vi: để lâu chưa cập nhật, en: left open for long}
    note: {vi: "Còn mở 30 ngày sau hạn ban đầu, hoặc 90 ngày sau khi nhận nếu không có hạn.", en: "Still open 30 days after its first deadline, or 90 days after receipt if it has none."}
    where: ever_open
    after: first(plus_days(first_due, 30), plus_days(received, 90))
    until: resolved
    mend: [status, resolved]

  # Split by kind, these tell the next model which topics this one misses.
  - {id: topic_corrected, of: [petitions], rare: true, label: {vi: xếp lĩnh vực khác gợi ý, en: topic other than suggested}, at: received, where: has(GoiYLinhVuc)}
  - {id: unit_corrected, of: [petitions], rare: true, label: {vi: giao bộ phận khác gợi ý, en: department other than suggested}, at: received, where: has(GoiYBoPhan)}
  - {id: urgency_corrected, of: [petitions], rare: true, label: {vi: mức khẩn khác gợi ý, en: urgency other than suggested}, at: received, where: has(GoiYKhan)}

  - {id: quality.lacking, label: {vi: Hồ sơ thiếu thông tin, en: Incomplete records}, value: all.incomplete + documents.incomplete}
  - {id: quality.unclean, label: {vi: Thông tin sai hoặc chưa thống nhất, en: Malformed or conflicting values}, value: all.conflicting + all.bad_phone + dossiers.bad_number}
  - {id: quality.failing, label: {vi: chỗ cần sửa, en: things to correct}, value: all.wrong + quality.lacking + quality.unclean + all.stale}
  - {id: quality.right, label: {vi: Dữ liệu đúng, en: Correct data}, value: "100 - share(all.wrong, all.records)", rows: all.wrong, unit: percent, better: high, target: 90, bands: [75, 90]}
  - {id: quality.complete, label: {vi: Dữ liệu đủ, en: Complete data}, value: "100 - share(quality.lacking, all.records)", rows: quality.lacking, unit: percent, better: high, target: 90, bands: [75, 90]}
  - {id: quality.clean, label: {vi: Dữ liệu sạch, en: Clean data}, value: "max(0, 100 - share(quality.unclean, all.records))", rows: quality.unclean, unit: percent, better: high, target: 90, bands: [75, 90]}
  - {id: quality.live, label: {vi: Dữ liệu sống, en: Live data}, value: "100 - share(all.stale, all.open)", rows: all.stale, unit: percent, better: high, target: 90, bands: [75, 90]}
  - {id: quality.score, label: {vi: Điểm tự kiểm tra dữ liệu, en: Score of data checks}, value: "mean(quality.right, quality.complete, quality.clean, quality.live)", rows: quality.failing, unit: percent, better: high, target: 90, bands: [75, 90]}

figure_sets:
  - id: quality
    label: {vi: Chất lượng dữ liệu, en: Data quality}
    note:
      vi: >-
        Xét mọi dòng nhận đến cuối kỳ, theo nội dung hôm nay, và chỉ tính các lỗi nêu ở mục Chỗ cần sửa. 100% chưa có
        nghĩa là mọi thông tin đều đúng: điểm không xét một số định danh mang hai tên.
        Bấm vào một số để sửa các dòng chưa đạt.
      en: >-
        Of all records received by the period's end, as they read today. Only the faults under Things to correct count.
        100% doesn't mean that everything is right: the score doesn't look for one identity number under two names.
        Open a figure to mend the records that fail.
    source: Cách chấm và các ngưỡng 75, 90 theo nguồn thứ cấp; các quy tắc là của chương trình
    confidence: S
    figures: [quality.score, quality.right, quality.complete, quality.clean, quality.live]
    groups:
      - {label: {vi: Chỗ cần sửa, en: Things to correct}, figures: [all.wrong, all.incomplete, documents.incomplete, all.conflicting, all.bad_phone, dossiers.bad_number, all.stale]}
      - {label: {vi: Cán bộ sửa gợi ý của máy, en: Suggestions that officers corrected}, figures: [petitions.topic_corrected, petitions.unit_corrected, petitions.urgency_corrected]}
  - id: morning
    label: {vi: Sáng nay, en: This morning}
    figures: [dossiers.punctual, dossiers.open, petitions.punctual, all.overdue, quality.score]
  - id: province
    label: {vi: Xếp hạng, en: Ranking}
    figures: [dossiers.punctual, dossiers.received, dossiers.overdue, petitions.punctual]
