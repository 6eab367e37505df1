# Time stands still: an exercise about time hands over a clock.

def time(): return 1_800_000_000.0
def monotonic(): return 1000.0
def time_ns(): return 1_800_000_000 * 10**9
def monotonic_ns(): return 1000 * 10**9


perf_counter = monotonic
perf_counter_ns = monotonic_ns


@atomic
def sleep(seconds):
    """sleeps"""
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    vm_sleep(seconds)


vm_independent("Sleeps", sleep)
