using Interview.Data;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Study.Quizzes;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.Assessing;

public sealed partial class AttemptRunner : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(3);

    [Parameter, EditorRequired] public required Guid LearnerId { get; set; }
    [Parameter, EditorRequired] public required Guid SessionId { get; set; }

    /// <summary>The URL to open when this attempt ends or moves to another browser.</summary>
    [Parameter, EditorRequired] public required string Address { get; set; }
    [Inject] private AssessmentSeats Seats { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;
    [Inject] private TimeProvider Time { get; set; } = null!;

    private QuizRunner _runner = null!;
    private PeriodicTimer? _timer;
    private AttemptClock? _clock;
    private bool _isUnavailable;

    /// <summary>Polls for a device switch and for added time, because either may happen on another node.</summary>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        _timer ??= new PeriodicTimer(PollInterval, Time);
        if (!firstRender)
        {
            return;
        }

        while (await _timer.WaitForNextTickAsync())
        {
            var before = (_clock, _isUnavailable);
            await LoadClock();
            var hasEndedOrMoved = _clock is null && !_isUnavailable;
            if (hasEndedOrMoved)
            {
                Navigation.NavigateTo(Address, forceLoad: true);
                return;
            }

            if (before != (_clock, _isUnavailable))
            {
                _runner.ExtendDeadline(_clock?.Deadline);
                StateHasChanged();
            }
        }
    }

    private async Task LoadClock()
    {
        try
        {
            _clock = await Seats.FindClock(new Seat(LearnerId, SessionId), _clock);
            _isUnavailable = false;
        }
        catch (Exception error) when (DatabaseUnavailableException.IsOutage(error))
        {
            _isUnavailable = true;
        }
    }

    public void Dispose() => _timer?.Dispose();
}
