using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ErrorBudget;

/// <summary>Builds the trace of a request to the dependencies, then of the incident burning the budget.</summary>
internal sealed class ErrorBudgetTrace
{
    private const int Users = 0;
    private const int Service = 1;
    private const int MaxDependencies = 6;
    private const int Quarters = 4;
    private const long MicrosecondsPerMinute = 60_000_000;

    private readonly ErrorBudgetModel _model;
    private readonly int _shownCount;
    private readonly TraceBuilder _trace;

    private ErrorBudgetTrace(ErrorBudgetModel model)
    {
        _model = model;
        _shownCount = Math.Min(MaxDependencies, model.Dependencies);
        _trace = new TraceBuilder(
        [
            new Lane("users", "client"), new Lane("service", "server"),
            .. Enumerable.Range(1, _shownCount).Select(i => new Lane($"D{i}", "dependency")),
        ])
        {
            AtMicroseconds = 0,
        };
    }

    public static Trace Build(ErrorBudgetModel model)
    {
        var run = new ErrorBudgetTrace(model);
        run.Request();
        if (!model.DependenciesFit)
        {
            run._trace.Add(
                Service, TraceEventKind.Violation,
                $"The dependencies alone are up {model.UpTogether} of the time, less than the SLO.");
        }

        run.Incident();
        return run._trace.Build();
    }

    private string DescribeDependencies()
    {
        if (_model.Dependencies == 1)
        {
            return "its dependency D1";
        }

        if (_model.Dependencies == _shownCount)
        {
            return $"all of its dependencies, D1 to D{_shownCount},";
        }

        return $"all of its {_model.Dependencies} dependencies, such as D1 to D{_shownCount},";
    }

    private void Request()
    {
        var asked = _trace.Add(Users, TraceEventKind.Send, "A user sends a request.");
        _trace.Receive(Service, asked, $"The service needs {DescribeDependencies()} to answer it.");
        for (var i = 1; i <= _shownCount; i++)
        {
            var isDown = i == _shownCount && !_model.DependenciesFit;
            var sent = _trace.Add(Service, TraceEventKind.Send, $"The service asks D{i}.");
            if (isDown)
            {
                _trace.Drop(Service + i, sent, $"D{i} is down, with all its copies.");
                continue;
            }

            _trace.Receive(Service + i, sent, $"D{i} is up.");
            var answered = _trace.Add(Service + i, TraceEventKind.Send, $"D{i} answers.");
            _trace.Receive(Service, answered, $"The service has a response from D{i}.");
        }

        var reply = _trace.Add(
            Service, TraceEventKind.Send,
            _model.DependenciesFit ? "The service answers the user." : "The service fails the request.");
        _trace.Receive(Users, reply, _model.DependenciesFit ? "The user has the answer." : "The user sees an error.");
    }

    private void Incident()
    {
        if (_model.IncidentMinutes == 0)
        {
            return;
        }

        var budget = DeductDependencies();
        var errors = ErrorBudgetModel.Percent(_model.Errors);
        _trace.Add(Service, TraceEventKind.Local, $"An incident begins: {errors} of the requests fail.");
        var isExhausted = false;
        for (var quarter = 1; quarter <= Quarters; quarter++)
        {
            var minutes = _model.IncidentMinutes * quarter / (double)Quarters;
            var used = minutes * _model.Errors.ToDouble();
            if (!isExhausted && !_model.IncidentFits && used > budget)
            {
                isExhausted = true;
                SetTime(budget / _model.Errors.ToDouble());
                _trace.Add(Service, TraceEventKind.Violation, "The budget for the whole window is used up.");
            }

            SetTime(minutes);
            var left = ProseNumber.Of(Math.Max(0, budget - used), 2);
            _trace.Add(
                Service, TraceEventKind.Local,
                $"After {ProseNumber.Count(Figure.Format(minutes), "minute")}, {ProseNumber.Count(left, "minute")} of "
                + $"budget {(left == "1" ? "is" : "are")} left.",
                new StateChange("budget", left));
        }

        _trace.Add(Service, TraceEventKind.Local, "The incident is over.");
    }

    /// <summary>Adds an event for dependency downtime and returns the minutes of budget left.</summary>
    private double DeductDependencies()
    {
        var left = Math.Max(0, _model.LeftByDependencies.ToDouble());
        _trace.Add(
            Service, TraceEventKind.Local,
            $"In {_model.WindowDays} days, the dependencies are down for "
            + $"{ProseNumber.Count(_model.MinutesOfDependencies, "minute")}, and the budget is "
            + $"{ErrorBudgetModel.FormatMinutes(_model.Minutes.Value)}.",
            new StateChange("budget", ProseNumber.Of(left, 2)));
        return left;
    }

    private void SetTime(double minutes) => _trace.AtMicroseconds = (long)Math.Round(minutes * MicrosecondsPerMinute);
}
