"""Patients from abroad: sums that no member could produce alone, and that give no member away.

Words: a *round* asks about one past year. A member's *answer* holds its *figures*: patients in all, those from each
*market*, and nights. Only that member reads them. The *result* of a round holds the sums that may be shown, and is
fixed when it appears. A later *note* corrects it in words, or *strikes it out*: its sums are then shown nowhere.
Members that have one owner or have merged are a *group*, which counts as one when a result is worked out.
"""
